ee75a0931922890a95ee440ab0f341baa54add7fb0d053acdd34307e9854133e  stock-wso2is-analytics-5.5.0/custom/intake1/das-setup/originals/repository/conf/data-bridge/data-bridge-config.xml
36b1850d6fed4a4621b84a5d965ba3aa95f1b15a4069f3acb85a8266377567db  stock-wso2is-analytics-5.5.0/custom/intake1/repository/conf/data-bridge/data-bridge-config.xml
ee75a0931922890a95ee440ab0f341baa54add7fb0d053acdd34307e9854133e  stock-wso2is-analytics-5.5.0/custom/intake2/das-setup/originals/repository/conf/data-bridge/data-bridge-config.xml
36b1850d6fed4a4621b84a5d965ba3aa95f1b15a4069f3acb85a8266377567db  stock-wso2is-analytics-5.5.0/custom/intake2/repository/conf/data-bridge/data-bridge-config.xml
ee75a0931922890a95ee440ab0f341baa54add7fb0d053acdd34307e9854133e  stock-wso2is-analytics-5.5.0/minimum-ha/node1/das-setup/originals/repository/conf/data-bridge/data-bridge-config.xml
36b1850d6fed4a4621b84a5d965ba3aa95f1b15a4069f3acb85a8266377567db  stock-wso2is-analytics-5.5.0/minimum-ha/node1/repository/conf/data-bridge/data-bridge-config.xml
ee75a0931922890a95ee440ab0f341baa54add7fb0d053acdd34307e9854133e  stock-wso2is-analytics-5.5.0/minimum-ha/node2/das-setup/originals/repository/conf/data-bridge/data-bridge-config.xml
36b1850d6fed4a4621b84a5d965ba3aa95f1b15a4069f3acb85a8266377567db  stock-wso2is-analytics-5.5.0/minimum-ha/node2/repository/conf/data-bridge/data-bridge-config.xml
